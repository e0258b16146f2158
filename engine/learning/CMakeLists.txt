# SPDX-License-Identifier: GPL-3.0-or-later
gossip_add_module(gossip_data data scores HOT
    MODULES gossip_core
    LIBRARIES gossip::gsl)
gossip_add_module(gossip_nn nn nn/layers nn/kernels HOT
    MODULES gossip_data
    LIBRARIES gossip::dnnl)
gossip_add_module(gossip_backbone backbone HOT
    MODULES gossip_nn
    LIBRARIES CURL::libcurl Eigen3::Eigen gossip::sodium)
gossip_add_module(gossip_model_files model_files
    MODULES gossip_backbone
    LIBRARIES gossip::onnx)
gossip_add_layer(gossip_learning)

# The Python script that is written beside every exported model is compiled into the program.
file(READ model_files/predict.py predict_script)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS model_files/predict.py)
configure_file(model_files/predict_script.h.in model_files/predict_script.h @ONLY)
target_include_directories(gossip_model_files PRIVATE ${PROJECT_BINARY_DIR})

# Without errno, square roots are vectorized.
set_source_files_properties(nn/adamw.cpp PROPERTIES COMPILE_OPTIONS -fno-math-errno SKIP_PRECOMPILE_HEADERS ON)
# Without fused multiply-adds, the scalar and the AVX2 update give the same bits.
set_source_files_properties(nn/sgd.cpp PROPERTIES COMPILE_OPTIONS -ffp-contract=off SKIP_PRECOMPILE_HEADERS ON)
