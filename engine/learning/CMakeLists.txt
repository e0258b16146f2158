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

# The texts that are written beside an exported model are compiled into the program.
foreach(text predict.py example.py.in example.cpp.in dinov2_license.txt)
    string(MAKE_C_IDENTIFIER ${text} variable)
    file(READ model_files/${text} ${variable})
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS model_files/${text})
endforeach()
configure_file(model_files/exported_texts.h.in model_files/exported_texts.h @ONLY)
target_include_directories(gossip_model_files PRIVATE ${PROJECT_BINARY_DIR})

# Without errno, square roots are vectorized.
set_source_files_properties(nn/adamw.cpp PROPERTIES COMPILE_OPTIONS -fno-math-errno SKIP_PRECOMPILE_HEADERS ON)
# Without fused multiply-adds, the scalar and the AVX2 update give the same bits.
set_source_files_properties(nn/sgd.cpp PROPERTIES COMPILE_OPTIONS -ffp-contract=off SKIP_PRECOMPILE_HEADERS ON)
